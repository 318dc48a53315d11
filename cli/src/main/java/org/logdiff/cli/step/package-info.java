/**
 * The hidden option {@code --script-step}, with which a script asks the {@code Gate}, and the text
 * and the files that show the gate's change.
 */
package org.logdiff.cli.step;
