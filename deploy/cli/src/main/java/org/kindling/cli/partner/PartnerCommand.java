package org.kindling.cli.partner;

import picocli.CommandLine.Command;

/** {@code kindling partner}. */
@Command(
        name = "partner",
        description = "Accept the money of another club, up to a limit.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PartnerOfferCommand.class,
            PartnerAddCommand.class,
            LedgerLists.OfPartners.class,
            LedgerLists.Payments.class,
            PartnerSettleCommand.class,
            PartnerLocateCommand.class,
            PartnerCarryCommand.class,
            Ending.OfPartner.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kindling partner list --data me", "  kindling wallet send anna.wallet --to Ben@rowing=12 --data me"
        })
public final class PartnerCommand {}
