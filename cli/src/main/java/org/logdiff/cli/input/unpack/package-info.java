/** Unpacks archives and compressed files into a temporary directory. */
package org.logdiff.cli.input.unpack;
