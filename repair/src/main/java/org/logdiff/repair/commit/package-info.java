/** The command {@code commit}, for a transaction whose COMMIT marker all replicas have lost. */
package org.logdiff.repair.commit;
