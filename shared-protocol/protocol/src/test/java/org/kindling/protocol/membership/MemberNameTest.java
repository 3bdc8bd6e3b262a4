package org.kindling.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Printable;

final class MemberNameTest {
    @Test
    void namesWithJoinersObeyTheRuleOfTheLedgerAndComeBack() {
        String wales = "\ud83c\udff4\udb40\udc67\udb40\udc62\udb40\udc77\udb40\udc6c\udb40\udc73\udb40\udc7f";
        for (String name : List.of("حسن\u200cزاده", "ශ්\u200dරී", "Anna \ud83d\udc69\u200d\ud83c\udfeb", wales)) {
            String stored = MemberName.stored(name);

            assertThat(Printable.isPrintable(stored)).as(name).isTrue();
            assertThat(MemberName.shown(stored)).isEqualTo(name);
        }
    }

    @Test
    void theStoredFormNeverChanges() {
        assertThat(MemberName.stored("Zoë 葛\udb40\udd00")).isEqualTo("Zoë 葛\udb40\udd00");
        assertThat(MemberName.stored("a\u200cb\u200dc")).isEqualTo("a\udb40\uddefb\udb40\uddeec");
    }

    @Test
    void harmfulNamesAreRefusedAndNeverShown() {
        for (String name : List.of("a\nb", "a\u001b[2J", "a\u202eb", "a\udb40\udc67", "a\u0890")) {
            assertThatIllegalArgumentException().isThrownBy(() -> MemberName.stored(name));
        }
        assertThat(MemberName.shown("a\u001b\udb40\udde0")).isEqualTo("a??");
    }

    @Test
    void aNameIsFoundInAnyCaseAndFormAndWithoutItsJoiners() {
        assertThat(MemberName.isSame("Zoë\u200c B", "ZOE\u0308 b")).isTrue();
        assertThat(MemberName.isSame("Zoë", "Zoe")).isFalse();
    }
}
