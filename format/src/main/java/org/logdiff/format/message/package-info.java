/** Reads any record of an internal topic by its schema, so that it can be shown or checked. */
package org.logdiff.format.message;
