package org.kindling.cli.list.csv;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What a column holds, with its headings in English, German, French and Spanish, the most fitting one first. Marks in
 * ledgers depend on these headings, so further ones go into {@link BankHeadings}.
 */
public enum Column {
    NAME("""
        full name, name, member, member name, recipient, payee, to, mitglied, empfanger, nom complet, nom, membre,
        adherent, beneficiaire, destinataire, nombre completo, nombre y apellidos, nombre, socio, miembro,
        beneficiario, destinatario, names, namen, vor und nachname, name vorname, vorname nachname, nom prenom,
        nom et prenom, prenom nom, person"""),
    FIRST_NAME("first name, firstname, given name, forename, first, vorname, prenom"),
    LAST_NAME("""
        last name, lastname, surname, family name, last, nachname, familienname, nom de famille, apellidos,
        apellido"""),
    ADDRESS("address, account, adresse, konto, compte, direccion, cuenta"),
    PAYER("""
        payer, payer name, sender, sender name, zahlungspflichtige r, zahlungspflichtiger, auftraggeber,
        name zahlungsbeteiligter, beguenstigter zahlungspflichtiger, begunstigter zahlungspflichtiger,
        empfanger zahlungspflichtiger, auftraggeber empfanger, auftraggeber begunstigter, begunstigter auftraggeber,
        empfanger auftraggeber, counterparty, counter party, counterparty name, partner name, partnername, emetteur,
        donneur d ordre, nom de la contrepartie, contrepartie, tiers, ordenante, beneficiario ordenante, remitente,
        name, nom, nombre, from, payee, empfanger, beneficiaire, beneficiario"""),
    AMOUNT("""
        amount, transaction amount, betrag, umsatz, montant, montant de l operation, importe, monto, cantidad, gross,
        brutto, sum, summe, somme, value"""),
    CREDIT("""
        credit, credit amount, credits, paid in, money in, deposit, deposits, haben, gutschrift, eingang, einnahmen,
        abono, abonos, haber, ingreso, ingresos, credito"""),
    DEBIT("""
        debit, debit amount, debits, paid out, money out, withdrawal, withdrawals, soll, belastung, lastschrift,
        ausgang, ausgaben, cargo, cargos, debe, gasto, gastos, debito"""),
    DIRECTION("""
        debit credit, credit debit, credit debit indicator, dr cr, cr dr, d c, soll haben, soll haben kennzeichen,
        s h, sens, debe haber, d h, umsatztyp, transaction type, type"""),
    DATE("""
        booking date, posting date, posted date, post date, completed date, date completed, transaction date,
        buchungstag, buchungsdatum, buchung, date de comptabilisation, date comptable, date operation,
        date d operation, date de l operation, dateop, fecha contable, fecha operacion, fecha de operacion,
        f operacion, date, datum, fecha, value date, wertstellung, valutadatum, valuta, date de valeur, date valeur,
        fecha valor, f valor"""),
    REFERENCE("""
        reference, payment reference, verwendungszweck, vorgang verwendungszweck, referenz, zweck, betreff,
        communication, motif, libelle, libelle operation, libelle de l operation, label, concepto, referencia,
        description, transaction description, details, memo, narrative, purpose, note, notes, comment, buchungstext,
        beschreibung, informations complementaires, descripcion, movimiento, observaciones, text"""),
    CURRENCY("currency, payment currency, wahrung, waehrung, devise, divisa, moneda"),
    STATUS("status, state, statut, etat, estado, info"),
    KIND("kind, art, buchungsart, nature, tipo"),
    CATEGORY("category, kategorie, categorie, categoria"),
    PAYEE("""
        zahlungsempfanger in, zahlungsempfanger, payee name, target name, recipient, beneficiary, mottagare, payee,
        empfanger"""),
    BALANCE("balance, running balance, kontostand, saldo, solde"),
    FEE("fee, fees, gebuhr, frais, comision"),
    ID("transaction id, transaktionscode, transaktions id, n de transaction");

    /** What follows a heading in {@code Betrag (EUR)}, {@code Débit euros} or {@code Amount in USD}. */
    private static final Pattern UNIT =
            Pattern.compile("(?i)\\([^()]{0,40}\\)|( in| en)? (euros?|eur|usd|gbp|chf|cad|aud|mxn)$");

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> headings;

    Column(String headings) {
        this.headings = List.of(headings.split(",\\s+", -1));
    }

    /** The form in which a heading is looked up. */
    static String key(String heading) {
        return Words.plain(UNIT.matcher(heading).replaceAll(""));
    }

    List<String> headings() {
        return headings;
    }
}
