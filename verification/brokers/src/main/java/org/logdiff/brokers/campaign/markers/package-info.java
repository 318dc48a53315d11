/** Lets real coordinators skip markers, and judges logdiff by what the producers were told. */
package org.logdiff.brokers.campaign.markers;
