package org.kindling.cli.list.csv;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The headings of banks, beyond those of each {@link Column}. */
final class BankHeadings {
    private static final Map<Column, List<String>> ALL = new EnumMap<>(Column.class);

    /** The number in {@code Description 2}. */
    private static final Pattern NUMBER = Pattern.compile(" ?\\d{1,2}$");

    private static final Pattern CODE = Pattern.compile("( in| en)? [A-Z]{3}$");

    /** Longer headings that say the same as a known one. */
    private static final Pattern PARTY = Pattern.compile(
            "(name|naam|nom|nome)( de[rs]?| du| of)? (auftraggeber|partner|zahlungspflicht|payer|sender).*");

    private static final Pattern TEXT =
            Pattern.compile("(mitteilung|testo|texte|libelle|descri[a-z]+|zusatzinfos?) .*|transaction ref");

    private static final Pattern BALANCE = Pattern.compile(
            "(current|ledger|book|booked|new|ending|cash|daily posted) balance|solde bancaire|(\\w+ )?(balance|saldo|solde|kontostand) (after|nach|na|po|apres|apos|efter|etter|dopo)( .*)?");

    static {
        add(Column.DATE, """
            finished on, date posted, date processed, processed date, booked at, entry date, boekdatum,
            boekingsdatum, transactiedatum, datum der transaktion, date de transaction, date de reglement,
            data contabile, data registrazione, data operazione, data lancamento, data mov, data movimento,
            bokforingsdag, bokforingsdatum, bokfort, bogfort, kirjauspaiva, data ksiegowania, data operacji,
            datum zauctovani, data, dato, created, abschlussdatum, trans date, created date, created utc,
            fecha ctble, datetime, date time, posted transactions date, entered date, date and time, transfer date, run date,
            completion time, date de fin, reskontradatum, transaktionsdatum, data transakcji, kuupaev, tanggal,
            bokfort dato, transactiondate, fecha oper""");
        add(Column.AMOUNT, """
            target amount, buchungsbetrag, bedrag, transactiebedrag, importo, valor, montante, belopp, belob,
            belop, maara, summa, suma, kwota, castka, zauctovana castka, objem, brut, bruto, lordo,
            avant commission, montant operation, bedrag bij af, credit debit amount, kwota operacji, kwota transakcji,
            maara euroa""");
        add(Column.CREDIT, """
            deposit amount, amount credit, inflow, in, gutschriften, gutschriftsbetrag, rechnungsbetrag eingehend,
            bij, accrediti, accredito, entrate, avere, inn pa konto, deposit amt, funds in, depositos, creditos,
            deposito o abono, inn, belop inn, uznania""");
        add(Column.DEBIT, """
            withdrawal amount, amount debit, outflow, out, belastungen, belastungsbetrag,
            rechnungsbetrag ausgehend, debet, af, addebiti, addebito, uscite, dare, ut fra konto, withdrawal amt,
            funds out, retiros, debitos, cheque o cargo, ut, belop ut, obciazenia""");
        add(Column.DIRECTION, """
            direction, in out, af bij, debet credit, credit debet, richtung, d k, segno, balance impact,
            auswirkung auf guthaben, typ, tipo""");
        add(Column.PAYER, """
            source name, empfaenger auftraggeber, empfanger auftraggeber name,
            other party, debtor, auftraggeber in, auftraggebername, absender, sender empfanger,
            naam tegenpartij, naam omschrijving, tegenpartij, nom contrepartie, controparte, ordinante, avsandare,
            maksaja, saaja maksaja, nadawca odbiorca, nazev protiuctu, naam, namn, navn, nome, tegenrekeninghouder,
            gavejas, dane kontrahenta, odbiorca zleceniodawca, saaja maksja nimi""");
        add(Column.REFERENCE, """
            desc, transaction details, additional description, particulars, message, subject, remarks, vwz,
            zahlungsreferenz, zahlungszweck, avisierungstext, mitteilung, mitteilungen, umsatztext,
            buchungsdetails, buchungs details, hinweis, texte, detail, omschrijving,
            mededeling, mededelingen, vrije mededeling, descrizione, causale, testo, dettagli, descricao,
            historico, rubrik, meddelande, beskrivning, referens, tekst, beskrivelse, forklaring, viesti, tytul,
            opis, zprava, poznamka, paaiskinimai, narration, libelles, merchant description, memo description,
            concepto ampliado, full description, tytulem, selgitus, detalii tranzactie""");
        add(Column.CURRENCY, """
            target currency, ccy, currency code, whg, wahrung der karte, monn, monnaie, munt, moeda, waluta, mena,
            mena uctu, waluta operacji, valuuta""");
        add(Column.FEE, "transaction fee");
        add(Column.STATUS, """
            stato, transaction status, payment status, buchungsstatus, status transakcji, stan, stav, tila, allapot,
            statusz, situacao, situacion, estatus, stare, durum, statut du paiement""");
        add(Column.BALANCE, """
            runningbalance, running bal, account balance, accountbalance, guthaben,
            verfugbares guthaben, bokfort saldo, closing balance,
            saldo contabilistico, saldos, bal, disponible, account running balance""");
        add(Column.ID, "transaction no, transaktions nr, transferwise id, bank reference, id transakce, id");
    }

    private BankHeadings() {}

    private static void add(Column column, String more) {
        ALL.put(
                column,
                Stream.concat(column.headings().stream(), Stream.of(more.split(",\\s+", -1)))
                        .toList());
    }

    static List<String> of(Column column) {
        return ALL.getOrDefault(column, column.headings());
    }

    /** As {@link Column#key}, and without any currency or number at its end. */
    static String key(String heading) {
        String bare = CODE.matcher(heading)
                .replaceFirst(code -> AmountColumn.currencyIn(code.group()).isPresent() ? "" : "$0");
        String key = NUMBER.matcher(Column.key(bare)).replaceFirst("");
        if (BALANCE.matcher(key).matches()) {
            return "balance";
        }
        return PARTY.matcher(key).matches()
                ? "counterparty name"
                : TEXT.matcher(key).matches() ? "text" : key;
    }
}
