/** Evidence that must be unpacked or fetched before a command can read it. */
package org.logdiff.cli.input;
