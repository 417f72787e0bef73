package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoidedCellMatcherTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            备注 | 此单已作废 | true
            备注 | 作废重开 | true
            备注 | 1月3日作废 | true
            备注 | 客户取消订单 | true
            备注 | 未作废 | false
            备注 | 过期作废 | false
            备注 | 不可取消订单 | false
            Remark | Order cancelled | true
            Remark | Cancelled by customer | true
            Remark | Cannot be cancelled | false
            单据类型 | 标准销售退货单 | true
            数量（瓶） | −1 | true
            出库数量(件) | -1 | true
            Qty (pcs) | -1 | true
            本次发货数量 | -1 | true
            赠品数量 | 0 | false
            库存数量 | -1 | false
            剩余次数 | 0 | true
            Remaining uses | 0 | true
            Remaining uses | 1 | false
            有效期 | 2026-01-01至2026-06-30 | true
            有效期 | 2026-01-01至2027-06-30 | false
            Return by | 2026-12-03 | false
            Returned by | Li | true
            退货日期 | 2099-12-31 | false
            退货日期 | 2027-01-05 | true
            退货金额 | 12.50 | true
            """)
    void aCellSaysWhetherItsRowCounts(String header, String cell, boolean marked) {
        ImportTable table = new ImportTable(List.of(header), List.of(List.of(cell)), List.of(2), List.of());
        VoidedCellMatcher cells =
                new VoidedCellMatcher(table, 0, EnumSet.allOf(VoidedRowMark.class), LocalDate.of(2027, 1, 4));
        assertThat(cells.test(cell)).isEqualTo(marked);
    }
}
