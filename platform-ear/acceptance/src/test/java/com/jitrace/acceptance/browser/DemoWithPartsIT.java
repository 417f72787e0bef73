package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.DemoPartsIT;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** These classes share one running product, in this order. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class DemoWithPartsIT {
    @Nested
    @Order(1)
    class GuidePictures extends GuidePicturesIT {}

    @Nested
    @Order(2)
    class EveryPage extends EveryPageIT {}

    @Nested
    @Order(3)
    class DemoParts extends DemoPartsIT {}
}
