package org.logdiff.cli.output.decode;

/** Finds the schema that another schema references. */
interface SchemaReferences {
  /**
   * @throws UndecodableException if no schema, or more than one, is that version of the subject
   */
  StoredSchema resolve(StoredSchema.Reference reference) throws UndecodableException;
}
