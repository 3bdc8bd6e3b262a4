package org.kindling.api.pledge;

import java.util.List;

/** The other ledgers, newest first, also those whose partnership has ended. */
public record PartnersAnswer(List<PartnerAnswer> partners) {}
