package org.kindling.api.wallet;

import java.util.List;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.protocol.crypto.Hash;

/** The first notarisations of a document, oldest first. */
public record NotarisationsAnswer(Hash document, List<TransactionAnswer> transactions) {}
