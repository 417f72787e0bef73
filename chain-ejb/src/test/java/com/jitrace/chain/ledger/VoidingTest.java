package com.jitrace.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.DisputeStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.SellStatement;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class VoidingTest {
    private static final ItemReference ITEM = new ItemReference(World.REF, 3);
    private static final DisputeStatement MARK = new DisputeStatement(DisputeStatement.Kind.DISPUTE, ITEM);
    private static final DisputeStatement VOID = new DisputeStatement(DisputeStatement.Kind.VOID, ITEM);
    private static final SellStatement SALE =
            new SellStatement(World.items(3, 3), EventDetails.none().withPlace(EventPlace.of("FR-IDF")));
    private final World world = new World().started();
    private final SigningOwner holder = new SigningOwner(world, ITEM, World.key("holder"));

    @Test
    void onlyTheBrandVoidsAndOnlyFourteenDaysAfterItsNotice() {
        world.allowed("brand", holder.claim());
        assertThat(world.refused("brand", VOID)).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", MARK)).isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", MARK);
        world.allowed("brand", holder.say(OwnerSignedStatement.Kind.STOLEN));
        world.allowed("brand", holder.handTo(new SigningOwner(world, ITEM, World.key("accomplice"))));
        world.time += Duration.ofDays(14).minusMinutes(1).toMillis();
        assertThat(world.refused("brand", VOID)).isEqualTo(RefusalReason.STATE);
        world.time += 60_000;
        assertThat(world.refused("shop", VOID)).isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", VOID);

        assertThat(world.item(3).texts("f")).isEmpty();
        assertThat(world.item(3).optionalText("k")).isEmpty();
        world.allowed("brand", SALE);
    }

    @Test
    void aRegistrationThatASaleBacksIsNeverVoided() {
        world.allowed("brand", SALE);
        world.allowed("brand", holder.claim());
        world.allowed("brand", MARK);
        world.time += ChainLimits.VOID_DELAY_MILLIS;

        assertThat(world.refused("brand", VOID)).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void givingUpAndClaimingAgainDoesNotMakeASale() {
        world.allowed("brand", holder.claim());
        world.allowed("brand", holder.say(OwnerSignedStatement.Kind.RENOUNCE));
        world.allowed("brand", holder.claim());
        world.allowed("brand", MARK);
        world.time += ChainLimits.VOID_DELAY_MILLIS;
        world.allowed("brand", VOID);

        assertThat(world.item(3).text("s")).isEqualTo("released");
    }
}
