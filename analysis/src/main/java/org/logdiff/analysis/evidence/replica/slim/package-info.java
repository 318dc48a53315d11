/**
 * Reads slim copies, which {@code collect} writes: see docs/reference/slim-copies.md. {@code
 * Stored} is the format of the results that a copy carries, and {@code CheckMapping} and {@code
 * StartMapping} in the diagnosis convert them.
 */
package org.logdiff.analysis.evidence.replica.slim;
