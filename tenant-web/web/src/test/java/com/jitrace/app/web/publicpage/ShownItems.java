package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import java.util.List;

/** What the page of an item shows to an English reader. */
public final class ShownItems {
    private ShownItems() {}

    public static ItemPage page(Batch batch, int index) {
        TestApplication application = TestApplication.running();
        String code = batch.code(index);
        ItemPageParameters asked = ItemPageParameters.of(
                ItemPageAddress.ofPath("/c/" + code).orElseThrow(),
                "https://check.example",
                Texts.in(Language.ENGLISH),
                parameter -> null);
        return application
                .the(ItemPageBuilder.class)
                .page(application.the(VerdictService.class).verify(code), asked, List.of(), false);
    }
}
