/** The answer of {@code key} in words: what consumers get, why, and what to do. */
package org.logdiff.cli.key.cause;
