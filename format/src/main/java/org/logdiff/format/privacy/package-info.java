/** How private names enter sentences, so that a command can hide them first. */
package org.logdiff.format.privacy;
