package org.logdiff.cli.inspect;

/** What of the users' own data is shown. */
public record ShownParts(boolean keys, boolean values) {}
