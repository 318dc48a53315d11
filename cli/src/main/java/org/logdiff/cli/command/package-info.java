/** The base class of the commands, their exit statuses, and the version of the program. */
package org.logdiff.cli.command;
