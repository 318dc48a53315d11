/**
 * The command {@code shell}. It runs the same commands as the command line, and some more that
 * browse the logs. {@code ShellSession} holds the user's position.
 */
package org.logdiff.cli.shell;
