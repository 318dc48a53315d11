/** The parts of the JSON documents that several commands write. */
package org.logdiff.cli.output.json;
