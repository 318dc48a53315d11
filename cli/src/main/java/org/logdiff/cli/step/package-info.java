/**
 * The hidden command with which a script asks the gate, and the text and the files that show what
 * the gate has found.
 */
package org.logdiff.cli.step;
