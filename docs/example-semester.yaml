# The rules of a semester. docs/teaching.md says what to do each week, and docs/reference/course-file.md explains each key.
#
# week  begins      lessons    homework
#    1  2026-10-05  00, 01
#    2  2026-10-12  02         hw1
#    3  2026-10-19  02b, 03    hw2
#    4  2026-10-26  03b, 04    hw3 (project 1)
#    5  2026-11-02  04b, 05    hw4
#    6  2026-11-09  06, 06b    hw5
#    7  2026-11-16  10, 10b    hw6
#    8  2026-11-23  07, 07b    hw7
#    9  2026-11-30  12, 13     hw8 (project 3, four weeks)
#   10  2026-12-07  08, 09
#   11  2026-12-14  10c, 11
#   12  2026-12-21  11b
#
# Lesson 13 comes early, to leave time for the final project. Project 2 (paxos-server) is good practice after week 5, but it
# is not graded here, because lessons 02 and 03 show the core of its solution.

title: Distributed Systems
hideSolutions: all # in a site or workshop that you start in this folder, and in a lab with --course course.yaml

timeZone: Asia/Kolkata # of the deadlines, and of the times in your platform's tables
homework:
  hw1: { exercises: [acceptor, proposer], deadline: 2026-10-18 23:59 }
  hw2: { exercises: [learner, durable-acceptor], deadline: 2026-10-25 23:59 }
  hw3: { exercises: [kv-server], deadline: 2026-11-01 23:59 }
  hw4: { exercises: [backoff, leader], deadline: 2026-11-08 23:59 }
  hw5: { exercises: [replica], deadline: 2026-11-15 23:59 }
  hw6: { exercises: [commit-rule], deadline: 2026-11-22 23:59 }
  hw7: { exercises: [reconfiguration, lease], deadline: 2026-11-29 23:59 }
  hw8: { exercises: [replicated-store], deadline: 2026-12-27 23:59 }

# The judge gives a project about as many points as an exercise, although it takes much longer.
points: { kv-server: 30, replicated-store: 100 } # other exercises keep the judge's points

grace: 15 minutes
late: { perDay: 10%, most: 3, free: 4 } # each student has 4 free days in the whole semester

# After this day, run `paxoslab forget`. Ask your school how long you must keep grades, and how long you may.
keepUntil: 2027-06-27

# extensions:
#   - { student: Bela Sen, homework: hw1, until: 2026-10-25, because: ill }
# excused:
#   - { student: chitra@uni.example, homework: hw1, because: joined in week 3 }
# adjust:
#   - { student: Asha Rao, exercise: acceptor, points: +2, because: explained it well }
