/*
 * The Paxos of test/engine/mutants/plain on three nodes, one of which may crash and restart, also in the middle of a step.
 *
 * Node p proposes the value p + 1 in ballot p + 1, and node 1 does so only if BALLOTS is 3. A proposal is 4 * ballot + value, or 0
 * for none. Every message is sent at most once, so it is a variable that is 0 unless the message is in flight. As in our checker, a
 * delivery that would change nothing is not a step. The benchmark confirms that both count the same states with two ballots.
 */
#define IDLE 0
#define PREPARING 1
#define ACCEPTING 2
#define me _pid
#define at(proposer, acceptor) (3 * (proposer) + (acceptor))

bit tried[3];        /* stable storage */
byte promised[3];
byte vote[3];

bit prepare[9];      /* the network */
byte promise[9];     /* 1 + the reported proposal */
byte accept[9];      /* the value */
byte accepted[9];

bit hasCrashed;
byte decided;

/* Each step has a variant for every number of messages after which a crash can interrupt it, and one, WHOLE, that it completes. */
#define WHOLE 3
#define may(sent) (!down && (sent == WHOLE || !hasCrashed))
#define CRASH hasCrashed = 1; down = 1; wanted = 0; phase = IDLE; replies = 0; highest = 0
#define END(sent) if :: sent < WHOLE -> CRASH :: else fi
#define BROADCAST(kind, content, sent) \
  kind[at(me, 0)] = (sent > 0 -> content : 0); kind[at(me, 1)] = (sent > 1 -> content : 0); kind[at(me, 2)] = (sent > 2 -> content : 0)

#define REQUEST(sent) \
  :: d_step { may(sent) && !tried[me] && (me != 1 || BALLOTS == 3) -> \
       tried[me] = 1; wanted = me + 1; phase = PREPARING; BROADCAST(prepare, 1, sent); END(sent) }

#define ACCEPTOR(p, sent) \
  :: d_step { may(sent) && prepare[at(p, me)] && promised[me] <= p + 1 -> \
       prepare[at(p, me)] = 0; promised[me] = p + 1; promise[at(p, me)] = (sent > 0 -> 1 + vote[me] : 0); END(sent) } \
  :: d_step { may(sent) && accept[at(p, me)] && promised[me] <= p + 1 -> \
       promised[me] = p + 1; vote[me] = 4 * (p + 1) + accept[at(p, me)]; \
       accepted[at(p, me)] = (sent > 0 -> accept[at(p, me)] : 0); accept[at(p, me)] = 0; END(sent) }

#define HEAR(a) highest = (promise[at(me, a)] - 1 > highest -> promise[at(me, a)] - 1 : highest); promise[at(me, a)] = 0

#define QUORUM(a, sent) \
  :: d_step { may(sent) && phase == PREPARING && replies && promise[at(me, a)] -> \
       HEAR(a); BROADCAST(accept, (highest -> highest % 4 : wanted), sent); phase = ACCEPTING; replies = 0; highest = 0; END(sent) }

#define PEER(n) \
  ACCEPTOR(n, 0) ACCEPTOR(n, WHOLE) \
  :: d_step { phase == PREPARING && !replies && promise[at(me, n)] -> HEAR(n); replies = 1 << n } \
  QUORUM(n, 1) QUORUM(n, 2) QUORUM(n, WHOLE) \
  :: d_step { phase == ACCEPTING && !replies && accepted[at(me, n)] -> accepted[at(me, n)] = 0; replies = 1 << n } \
  :: d_step { phase == ACCEPTING && replies && accepted[at(me, n)] -> \
       assert(!decided || decided == accepted[at(me, n)]); decided = accepted[at(me, n)]; assert(tried[decided - 1]); \
       accepted[at(me, n)] = 0; phase = IDLE; replies = 0 } \
  :: d_step { may(0) && phase == ACCEPTING && replies && accepted[at(me, n)] -> accepted[at(me, n)] = 0; CRASH }

active [3] proctype node() {
  bit down;
  byte wanted, phase, replies, highest;
end:
  do
  REQUEST(0) REQUEST(1) REQUEST(2) REQUEST(WHOLE)
  PEER(0) PEER(1) PEER(2)
  :: d_step { !hasCrashed -> CRASH }
  :: d_step { down -> down = 0 }
  od
}
