/** Collects the damage that is found while one file is decoded. */
package org.logdiff.format.damage;
