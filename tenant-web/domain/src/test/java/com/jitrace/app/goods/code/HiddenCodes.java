package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;

/** Reads what is printed under an item's seal. */
public final class HiddenCodes {
    private HiddenCodes() {}

    public static String of(IssuedItem item) {
        TestApplication application = TestApplication.running();
        return application
                .the(Databases.class)
                .of(
                        item.brand(),
                        session -> application
                                .the(CodeLookup.class)
                                .derive(session, item.brand(), session.find(CodeBatch.class, item.ref()))
                                .inner(item.index()));
    }
}
