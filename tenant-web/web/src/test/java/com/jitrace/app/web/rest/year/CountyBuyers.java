package com.jitrace.app.web.rest.year;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.hiddencode.HiddenCodeService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.alert.Consumers;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;

/** Buyers who scan a bottle with their position, tap their county and open the cap, each from a network of their own. */
final class CountyBuyers {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final Consumers consumers;

    CountyBuyers(TestBrand brand) {
        consumers = new Consumers(brand);
    }

    /** Returns whether the page warned the buyer. */
    boolean checkAndOpen(Batch batch, int index, String city, String county) {
        String network = consumers.network();
        Verdict verdict = consumers.check(
                batch, index, network, CheckLocation.located(List.of(city)), CheckLocation.named(county));
        String hidden =
                TestCodes.of(batch.ref()).hidden(new Code(batch.code(index))).reveal();
        CheckVisitorData phone = new CheckVisitorData(network, "Mozilla/5.0 (phone)", true);
        OwnableItem item =
                APPLICATION.the(OwnableItemFinder.class).find(batch.code(index)).orElseThrow();
        assertThat(APPLICATION.the(HiddenCodeService.class).use(item, hidden, CheckLocation.named(county), phone))
                .isInstanceOf(HiddenCodeService.Accepted.class);
        return new VerdictWording(verdict, Texts.in(Language.CHINESE)).warns();
    }
}
