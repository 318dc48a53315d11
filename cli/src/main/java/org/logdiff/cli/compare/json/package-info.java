/** A comparison as JSON, with one record for each object of the schemas in docs/schema. */
package org.logdiff.cli.compare.json;
