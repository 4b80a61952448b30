import type { MessageSetSpec } from "./message-set.ts";
import type { Model } from "./model.ts";
import type { Phrasebook } from "./phrasebook.ts";
import type { ProtocolTypes } from "./protocol.ts";

/** A built-in model with numeric parameters ("knobs"), which `paxoslab verify NAME` and the lessons can set. */
export interface Family {
  /** The name on the command line, such as `single-decree`. */
  readonly name: string;
  readonly title: string;
  readonly knobs: readonly Knob[];
  /** Builds the model or specification, given a value for every knob. */
  readonly subject: (settings: Settings) => FamilyMember;
}

/** Defines the family of a protocol's models. `src/protocols/models.ts` lists all families. */
export function family<V extends ProtocolTypes>({
  model: modelWith,
  ...described
}: Omit<Family, "subject"> & { readonly model: (settings: Settings) => Model<V> }): Family {
  return {
    ...described,
    subject(settings) {
      const model = anyModel(modelWith(settings));
      return { kind: "protocol", model, ...(model.phrases && { phrases: model.phrases }) };
    },
  };
}

export type FamilyMember =
  /** A protocol that runs on a network, with the phrasebook of its model. */
  | {
      readonly kind: "protocol";
      readonly model: AnyModel;
      readonly phrases?: Partial<Phrasebook<ProtocolTypes>>;
    }
  /** A specification over a set of messages, in Lamport's style. It can be checked, but not simulated or drawn. */
  | { readonly kind: "specification"; readonly spec: AnySpec };

/** A model of any protocol. */
export type AnyModel = Model<ProtocolTypes>;

/** Erases the type parameter of a model, so that models can be looked up by name. */
export function anyModel<V extends ProtocolTypes>(model: Model<V>): AnyModel {
  return model as unknown as AnyModel;
}

/** A specification with its type parameters erased. */
export type AnySpec = MessageSetSpec<unknown, unknown>;

/** A parameter of a family. `usual` is its default value, and `least` and `most` are its minimum and maximum. */
export interface Knob {
  readonly name: KnobName;
  /** The description that `--help` shows. */
  readonly meaning: string;
  readonly byDefault: number;
  readonly min: number;
  readonly max: number;
}

/** The knobs of all families. They share one list so that a flag means the same thing for every model. */
export const knobNames = [
  "nodes",
  "faulty",
  "clients",
  "proposers",
  "values",
  "ballots",
  "slots",
  "crashes",
  "loss",
  "duplicate",
] as const;

/** The name of one bound of a built-in model. */
export type KnobName = (typeof knobNames)[number];

/** The bounds of a built-in model, such as its numbers of nodes and crashes. */
export type Settings = Readonly<Record<KnobName, number>>;

/** An invalid setting; the message names it and says what is valid. */
export class SettingError extends Error {
  override readonly name = "SettingError";
}

/**
 * Validates the given settings and fills in the defaults for the others.
 *
 * @throws SettingError if the family does not have one of the settings, or a value is out of range.
 */
export function resolveSettings(family: Family, given: Partial<Settings>): Settings {
  for (const name of knobNames) {
    if (given[name] === undefined || family.knobs.some((knob) => knob.name === name)) continue;
    const known = family.knobs.map((knob) => `--${knob.name}`).join(", ");
    throw new SettingError(
      `The model ${family.name} does not accept --${name}; it takes ${known || "no settings"}.`,
    );
  }
  const resolved = Object.fromEntries(knobNames.map((name) => [name, 0])) as Record<KnobName, number>;
  for (const { name, byDefault, min, max } of family.knobs) {
    const value = given[name] ?? byDefault;
    if (!Number.isInteger(value) || value < min || value > max) {
      throw new SettingError(
        `--${name} of ${family.name} must be an integer from ${min} to ${max}; got ${value}.`,
      );
    }
    resolved[name] = value;
  }
  return resolved;
}

/** The node names of the built-in models, taken from the wards in the course's story. */
export const committee = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"] as const;
