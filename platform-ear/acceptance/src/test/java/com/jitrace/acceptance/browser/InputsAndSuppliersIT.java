package com.jitrace.acceptance.browser;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** These classes share one running product, in this order. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class InputsAndSuppliersIT {
    @Nested
    @Order(1)
    class NewBrand extends NewBrandIT {}

    @Nested
    @Order(2)
    class OrdinaryInputs extends OrdinaryInputsIT {}

    @Nested
    @Order(3)
    class Suppliers extends SuppliersIT {}

    @Nested
    @Order(4)
    class TreePage extends TreePageIT {}
}
