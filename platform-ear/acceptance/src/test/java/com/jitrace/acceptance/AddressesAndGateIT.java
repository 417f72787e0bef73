package com.jitrace.acceptance;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** These classes share one running product, in this order. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class AddressesAndGateIT {
    @Nested
    @Order(1)
    class Resolver extends ResolverIT {}

    @Nested
    @Order(2)
    class PackOnThePage extends PackOnThePageIT {}

    @Nested
    @Order(3)
    class Gate extends GateIT {}
}
