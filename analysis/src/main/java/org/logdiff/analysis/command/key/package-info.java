/**
 * Why a deleted key is still there, or is back, although the replicas agree. The rules are in
 * docs/reference/key.md.
 */
package org.logdiff.analysis.command.key;
