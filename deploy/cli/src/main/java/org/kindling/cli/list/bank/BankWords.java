package org.kindling.cli.list.bank;

import java.util.regex.Pattern;
import org.kindling.cli.list.csv.Words;

/** What banks write into cells and headings, as patterns for {@link Words#plain} text. */
enum BankWords {
    INCOMING("""
            h, c, k, cr, crdt, credit, credito, kredit, haben, eingang, einnahme, gutschrift, haber, abono,
            ingreso, bij, in, incoming, inflow, income, received, deposit, entrata, avere, accredito, recette"""),
    OUTGOING("""
            s, d, dr, db, dbit, debit, debet, debito, soll, ausgang, ausgabe, belastung, debe, cargo, gasto, af,
            out, outgoing, outflow, expenses?, sent, withdrawal, uscita, dare, addebito, depense"""),
    SETTLED("""
            (umsatz )?gebucht, book(ed)?, completed?, posted, cleared, settled, executed, processed, paid,
            success(ful)?, succeeded, done, ok, approved, reconciled, abgeschlossen, ausgefuhrt, genehmigt,
            bezahlt, terminee?, effectuee?, executee?, acceptee?, comptabilisee?, completad[oa], realizad[oa],
            contabilizad[oa], voltooid, geaccepteerd, completat[oa], contabilizzat[oa], eseguit[oa], utford,
            udfort, bokfort, paid ?out, erfolgreich, gezahlt, betaald, paye"""),
    /** States of a row that will bring no money. */
    FAILED("""
            reverted, reversed, declined, denied, failed, rejected, cancell?ed, expired, voided, storniert, abgelehnt,
            fehlgeschlagen, annulee?, refusee?, anulad[oa], rechazad[oa], geweigerd, geannuleerd, mislukt, verlopen"""),
    /** Also those of a row that has brought none yet. */
    UNSETTLED(FAILED, """
            pending, pdng, processing, scheduled, submitted, open, incomplete, uncaptured,
            (umsatz )?vorgemerkt, offen, ausstehend,
            en attente, a venir, en cours, pendiente, retenid[oa], in behandeling, in sospeso, reservera?t, venter"""),
    RETURN("""
            rue?ck(lastschr|belastung|buchung)[a-z]*, (ls|lastschrift) ?rue?ckgabe, rue?ckgabe lastschrift,
            retoure, storno, stornering, terugboeking, chargeback, reversal,
            (returned|unpaid) (direct debit|debit|dd|payment|item|cheque|check),
            (ach|debit|payment) return(ed)?, rejet, impaye, recibo devuelto, devolucion (de )?recibo, insoluto,
            estorno"""),
    /** In a credit: money that a provider has held back, or that has come back. */
    RELEASE("""
            (payment|hold|reserve) release, cancellation of hold, reversal of [a-z ]*hold, zahlungsfreigabe,
            (freigabe|aufhebung) [a-z ]*einbehalt[a-z]*, deblocage, annulation de [a-z ]*suspension, liberacion de,
            cancelacion de [a-z ]*retencion, vrijgave, sblocco, devolucao, zwrot, (?<!aller )retour, retur,
            palautus,
            devolvid[oa], devuelt[oa], reembolso, return(ed)?, rue?ck(ue?berweisung|gabe)"""),
    /** Kinds of a provider's credits that bring new money. */
    PAYMENT("""
            ((general|mobile|website|donation|subscription|express checkout|qr code|card|direct credit card) )?payment,
            (payment|donation|money) received, preapproved payment bill user payment, charge, donation, top ?up,
            deposit, incoming (bank )?transfer, (allgemeine |handy|website ?|spenden|abonnement ?)?zahlung,
            (paypal )?express zahlung, zahlung erhalten, eingehende (bank)?uberweisung, einzahlung, ajout de fonds,
            paiement( (standard|general|mobile|recu|de don|d abonnement|sur site marchand|express checkout))?,
            pago( (general|estandar|recibido|por movil|de donativo|de suscripcion|en sitio web))?"""),
    /** Headings of the kind of a provider's row. */
    KIND("(transaction )?type, kind, typ, tipo, transaktions(typ|art), art der transaktion, reporting category"),
    /** Headings under which a provider without such a column has the kind. */
    DESCRIPTION("description, beschreibung, descripcion, descrizione, omschrijving"),
    /** Beside such a brand, "credit" and "debit" are kinds of cards. */
    CARD("visa( electron| vpay)?, v ?pay, master ?card, maestro, amex, american express, girocard"),
    /** Headings and titles in the statement of a credit card. */
    CREDIT_CARD("""
            credit ?card( number)?, card ?(member|holder( name)?), kreditkarte, karteninhaber, kredietkaart,
            kaarthouder, carte de credit, tarjeta de credito, carta di credito"""),
    /** Also those that an account with a debit card may have. */
    OF_CARD(CREDIT_CARD, "card ?(id|no|number)?, merchant( ?name)?, kartennummer, handler"),
    /** Words for money that has arrived, or for a transfer between banks. The charge of a card has none. */
    ARRIVAL("""
            from, received?, incoming, inbound, deposit, (direct|counter|bank giro|transfer|ach) credit, bgc,
            [a-z]*(gutschrift|eingang), recue?, recibid[oa], recebid[oa], abono, ingreso, a (vostro|su) favore?,
            accredito, ontvangen, bijschrijving, insattning, inn?d?betal(n)?ing, wplata, przychodzacy,
            sepa, [a-z]*ue?berweisung, virement, bonifico, overschrijving, faster payment"""),
    /** In a negative row of a credit card's statement. */
    REPAID("payment (received|thank you), ihre zahlung, zahlung erhalten, paiement recu, pago recibido"),
    /** Headings of an account for a team, whose "Payer" is the person in the club that has made the transaction. */
    TEAM("mcc, date started( utc)?"),
    /** Headings of a fee that only outgoing rows cost the club. */
    SENDING_FEE("source fee amount"),
    /** Headings of an amount before a provider's fee. */
    GROSS("gross, brutto, bruto?, lordo, avant commission"),
    /** Headings of a column that tells whether a row moves money at all. */
    IMPACT("balance impact, auswirkung auf guthaben, impact sur le solde, repercusiones en el saldo, effect op saldo"),
    /** In such a column: it moves none. */
    MEMO("memo, vermerk, nota"),
    /** In the heading of the part of a payment that was given back, or in its state. */
    REFUNDED("""
            refunded, (refund|dispute|chargeback) amount, disputed, charged ?back, [a-z]*erstattet[a-z]*, terugbetaald,
            teruggestort, rembourse, reembolsado"""),
    REFUND("refund, (rue?ck)?erstattung, remboursement, rimborso, terugbetaling"),
    /** Kinds of rows that repeat a payment's amount. */
    ITEM("shopping cart item, invoice (item|sent), warenkorbartikel"),
    OPENING("""
            (anfangssaldo|alter (kontostand|saldo)|saldovortrag|beginsaldo|saldo (iniziale|inicial|anterior))( [
            0-9 ]+)?, (opening|beginning) ?balance( as of)?[0-9 ]*, solde initial, ancien solde, likutis pradziai,
            letzter kontostand"""),
    CLOSING("""
            (endsaldo|schlusssaldo|neuer (kontostand|saldo)|eindsaldo|saldo finale?)( [0-9 ]+)?,
            (closing|ending) ?balance( as of)?[0-9 ]*, solde final, nouveau solde, likutis pabaigai, kontostand,
            s a l d o"""),
    TURNOVER("turnover, umsatztotal, apyvarta, saldo do dia"),
    BALANCE("[a-z]*(kontostand|saldo), solde, balance, keine umsatze, no transactions"),
    /** In the heading of what was paid before an exchange. */
    FOREIGN("fremd[a-z]*, foreign, origin[a-z]*, ursprung[a-z]*, local, oorspr, etrangere, extranjera"),
    /** Headings of what tells nothing about the other party. */
    OWN_ACCOUNT("""
            account ?(name|label|holder), kontoname, kontoinhaber, bezeichnung auftragskonto,
            auftraggeber zahlungsempfanger, nazev uctu, card ?holder( name)?, created by,
            product, produit, time ?zone, zeitzone"""),
    /** Headings that banks use for several things. */
    VAGUE("""
            name, nom, nombre, naam, namn, navn, nome, from, payee, empfanger, beneficiaire, beneficiario,
            (transaction )?type, typ, tipo, info, state"""),
    VALUE_DATE("value date, wertstellung, valuta(datum)?, date (de )?valeur, f(echa)? valor");

    private static final int CHARACTERS_MAX = 60;

    private final Pattern pattern;

    BankWords(String words) {
        this.pattern = Pattern.compile("\\b(" + words.replaceAll(",\\s+", "|") + ")\\b");
    }

    BankWords(BankWords some, String more) {
        this(some.pattern.pattern() + ", " + more);
    }

    /** Whether a cell has one of them, and nothing else. */
    boolean is(String cell) {
        return !cell.isEmpty()
                && cell.length() <= CHARACTERS_MAX
                && !Character.isDigit(cell.charAt(0))
                && pattern.matcher(Words.plain(cell)).matches();
    }

    boolean isIn(String text) {
        return !text.isEmpty() && pattern.matcher(Words.plain(text)).find();
    }

    /** Empty text for a placeholder, the number of a row, and a long number that a spreadsheet may have rounded. */
    static String id(String cell) {
        String id = Words.stable(cell);
        return id.length() < 6 || id.matches("\\D*|\\d{15,}0|\\d+e\\d\\d") ? "" : id;
    }
}
