package com.jitrace.acceptance;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** These classes share one running product, in this order. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ItemsAndMovementsIT {
    @Nested
    @Order(1)
    class MainJobByRest extends MainJobByRestIT {}

    @Nested
    @Order(2)
    class Movement extends MovementIT {}
}
