/** Reads the brokers' text logs, in the forms in which people have them. */
package org.logdiff.cli.input.logs;
