package com.jitrace.acceptance.browser;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** These classes share one running product, in this order. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class BrandsAndBillsIT {
    @Nested
    @Order(1)
    class Baseline extends BaselineIT {}

    @Nested
    @Order(2)
    class Sweep extends SweepIT {}

    @Nested
    @Order(3)
    class BuildingPages extends BuildingPagesIT {}
}
