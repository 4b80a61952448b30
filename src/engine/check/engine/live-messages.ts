/** A bit matrix that records which messages can still have an effect at which hosts. */
export class LiveMessages {
  readonly bits: Int32Array;
  /** The number of 32-bit words per host. */
  readonly width: number;
  readonly #hosts: number;
  readonly #messages: number;

  constructor(hosts: number, messages: number) {
    this.#hosts = hosts;
    this.#messages = messages;
    this.width = Math.ceil(messages / 32);
    this.bits = new Int32Array(hosts * this.width);
  }

  add(host: number, message: number): void {
    this.bits[host * this.width + (message >> 5)]! |= 1 << (message & 31);
  }

  isAlive(host: number, message: number): boolean {
    if (host >= this.#hosts || message >= this.#messages) return false;
    return (this.bits[host * this.width + (message >> 5)]! & (1 << (message & 31))) !== 0;
  }

  /** Whether `test` holds for every pair of a host and a message that is live at it. */
  every(test: (host: number, message: number) => boolean): boolean {
    for (let host = 0; host < this.#hosts; host++) {
      for (let message = 0; message < this.#messages; message++)
        if (this.isAlive(host, message) && !test(host, message)) return false;
    }
    return true;
  }
}
