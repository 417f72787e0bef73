package com.jitrace.acceptance;

import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Page;
import java.nio.file.Path;

/** Pictures for people to look at, in target/screenshots. They are taken in the full size or with {@code -Dpictures=1}. */
public final class Screenshots {
    private static final boolean WANTED = TestSize.of("pictures", 1, 0) == 1;
    private static final Path FOLDER = Path.of("target/screenshots");

    private Screenshots() {}

    public static void ofPage(Page page, String name) {
        take(page, name, true);
    }

    public static void ofWindow(Page page, String name) {
        take(page, name, false);
    }

    private static void take(Page page, String name, boolean whole) {
        if (WANTED) {
            page.screenshot(new Page.ScreenshotOptions().setFullPage(whole).setPath(FOLDER.resolve(name + ".png")));
        }
    }
}
