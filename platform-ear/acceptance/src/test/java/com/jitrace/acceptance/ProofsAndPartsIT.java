package com.jitrace.acceptance;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** These classes share one running product, in this order. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ProofsAndPartsIT {
    @Nested
    @Order(1)
    class Proof extends ProofIT {}

    @Nested
    @Order(2)
    class Parts extends PartsIT {}
}
