// The flat form to which every configuration format is reduced, and the error for a file that cannot be used. Pure.

export type ConfigEntry = {
  /** The name as it is written, with the enclosing keys or section joined by dots. */
  readonly path: string;
  readonly value: string;
  /** Set if the syntax rules out placeholders, as a shell's single quotes do. */
  readonly isLiteral?: boolean;
  /** Set if it overrides a different value of the same name in the same document and profile. */
  readonly isRepeated?: boolean;
};

/** The entries of one YAML document, or of one part of a properties file that `#---` divides. */
export type ConfigDocument = readonly ConfigEntry[];

/** The file has a syntax error, or it describes several connections and none of them was chosen. */
export class ClientConfigError extends Error {
  override readonly name = 'ClientConfigError';
  /** The profiles to choose from. Empty for a syntax error. */
  readonly profiles: readonly ConfigProfile[];

  constructor(message: string, profiles: readonly ConfigProfile[] = []) {
    super(message);
    this.profiles = profiles;
  }
}

/** One of several connections in a file: a Spring or Quarkus profile, a service, a section or a named cluster. */
export type ConfigProfile = { readonly name: string; readonly bootstrap: string | null };
