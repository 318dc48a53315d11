/**
 * A comparison as text. {@code FittedScreen} drafts the first screen with less and less {@code
 * Room} until it fits the terminal.
 */
package org.logdiff.cli.compare.text;
